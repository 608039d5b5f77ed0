import { shellFile, type ShellPart } from '../../../../remote/shell-file.js';

const generatorCall = shellFile(new URL('../../shell/bootstrap/generator-call.sh', import.meta.url));

/** `call_generator`, which every script uses that runs the generator. */
export const generatorLibrary: ShellPart = generatorCall({});
