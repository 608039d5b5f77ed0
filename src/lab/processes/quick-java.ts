/**
 * Options for servers that run for minutes. Java compiles only what runs often: that takes a third of the
 * usual processor time.
 */
export const quickJava: readonly string[] = [
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  '-XX:CompileThresholdScaling=5',
  '-XX:-UsePerfData',
];
