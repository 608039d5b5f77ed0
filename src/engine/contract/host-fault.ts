export type { HostProblem as HostFault } from './host-problem.js';
