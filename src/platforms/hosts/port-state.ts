import { shellScript } from '../../remote/shell-file.js';
import { portLibrary } from './blocked-ports.js';
import { outputLibrary } from './shell-report.js';

/** {@link portLibrary} as text. */
export const portFunction: string = shellScript(outputLibrary, portLibrary);
