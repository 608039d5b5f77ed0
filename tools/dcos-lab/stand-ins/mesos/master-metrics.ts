// The metrics of a master at /metrics/snapshot.

import type { DcosVersion } from '../../../../src/platforms/dcos/versions.js';

export interface MasterFigures {
  readonly elected: boolean;
  /** Whether the master has read the registry, which only a leader does. */
  readonly hasRegistry: boolean;
  /** Whether it has also written to the registry. */
  readonly hasStored: boolean;
  readonly uptimeSeconds: number;
  readonly activeAgents: number;
  readonly inactiveAgents: number;
  readonly activeFrameworks: number;
  readonly unreachableAgents: number;
  readonly removals: { readonly scheduled: number; readonly canceled: number; readonly completed: number };
  readonly tasks: number;
  readonly registrar: LogFigures;
  readonly overlay: LogFigures;
}

export interface LogFigures {
  readonly recovered: boolean;
  readonly replicas: number;
}

/** Flat, like libprocess. The keys depend on the version. */
export function masterMetrics(
  version: DcosVersion,
  figures: MasterFigures,
): Readonly<Record<string, number>> {
  const overlay = version.overlayRecovered;
  const size = overlay.replace(/recovered$/, 'ensemble_size');
  return {
    'master/elected': figures.elected ? 1 : 0,
    'master/uptime_secs': figures.uptimeSeconds,
    'master/slaves_active': figures.activeAgents,
    'master/slaves_connected': figures.activeAgents,
    'master/slaves_disconnected': figures.inactiveAgents,
    'master/slaves_inactive': figures.inactiveAgents,
    'master/slaves_unreachable': figures.unreachableAgents,
    'master/slave_unreachable_scheduled': figures.removals.scheduled,
    'master/slave_unreachable_canceled': figures.removals.canceled,
    'master/slave_unreachable_completed': figures.removals.completed,
    'master/frameworks_active': figures.activeFrameworks,
    'master/tasks_running': figures.tasks,
    'registrar/queued_operations': 0,
    ...(figures.hasRegistry
      ? { 'registrar/registry_size_bytes': 200 + 300 * figures.activeAgents, 'registrar/state_fetch_ms': 1 }
      : {}),
    ...(figures.hasStored ? { 'registrar/state_store_ms': 1 } : {}),
    'registrar/log/recovered': figures.registrar.recovered ? 1 : 0,
    ...(version.ensembleSize ? { 'registrar/log/ensemble_size': figures.registrar.replicas } : {}),
    [overlay]: figures.overlay.recovered ? 1 : 0,
    ...(overlay.startsWith('overlay/master/')
      ? { 'overlay/master/recovering': figures.overlay.recovered ? 0 : 1 }
      : {}),
    ...(version.ensembleSize ? { [size]: figures.overlay.replicas } : {}),
  };
}
