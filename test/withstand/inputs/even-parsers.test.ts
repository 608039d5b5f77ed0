import { testMutations } from './test-mutations.js';

await testMutations(0);
