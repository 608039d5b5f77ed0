import { expect, test } from 'vitest';
import { differenceBetween } from '../../../../test/support/zookeeper/parser/ask-parser.js';
import { knownInputs, readInput, recordedAnswers } from '../../../../test/support/zookeeper/parser/inputs.js';
import { syntaxOf } from '../../../clients/zookeeper/server-value.js';

test.each(Object.entries(recordedAnswers()))(
  'every form of server list is read as ZooKeeper %s reads it',
  (version, answers) => {
    expect(answers).toHaveLength(knownInputs.length);
    const differences = knownInputs.flatMap((input, index) => {
      const difference = differenceBetween(answers[index] ?? '', readInput(input, syntaxOf(version)));
      return difference === null ? [] : [{ input, ...difference }];
    });
    expect(differences).toEqual([]);
  },
);
