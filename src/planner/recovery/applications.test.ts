import { expect, test } from 'vitest';
import { applicationAdvice, applicationOf, applicationSchema } from './applications.js';

test.each([
  ['/brokers/topics/orders/partitions', 'kafka'],
  ['/prod/kafka/brokers/ids', 'kafka'],
  ['/config/topics/orders', 'kafka'],
  ['/brokers/topics/nonincrement_block_numbers', 'kafka'],
  ['/clickhouse/tables/01/hits/log/log-0000000007', 'clickhouse'],
  ['/ch/hits/replicas/r1/log_pointer', 'clickhouse'],
  ['/ch/hits/replicas/r1/parts/202701_0_5_1', 'clickhouse'],
  ['/bk/00/0000/L0001', 'bookkeeper'],
  ['/bk/000/0000/0002/0000/L0001', 'bookkeeper'],
  ['/pulsar/ledgers/idgen', 'bookkeeper'],
  ['/search/collections/books/state.json', 'solr'],
  ['/configs/books/solrconfig.xml', 'solr'],
])('%s belongs to %s', (path, application) => {
  expect(applicationOf(path)).toBe(application);
});

test.each([
  '',
  '/app/config',
  '/app/config/topics',
  '/jobs/log/log-0000000001',
  '/jobs/queue/queue-0000000001',
  '/db/replicas/r1/host',
  '/stockbrokers/ids',
  '/brokers/topics-old',
  '/loadbalance/brokers/b1:8080',
  '/bank/ledgers/2027',
  '/shop/collections/summer',
  '/service/main/leader',
])('%s shows no application', (path) => {
  expect(applicationOf(path)).toBeNull();
});

test.each(applicationSchema.options)('each advice for %s names it', (application) => {
  for (const job of ['restore', 'recover'] as const) {
    const { before, after } = applicationAdvice(application, job);
    for (const sentence of [...before, ...after])
      expect(sentence).toMatch(new RegExp(`^${application}: `, 'i'));
  }
});
