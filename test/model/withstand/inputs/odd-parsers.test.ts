import { testMutations } from './test-mutations.js';

await testMutations('mutated inputs: %s', 1);
