import { findExecutable } from '../../kernel/find-executable.node.ts'
import type { Environment } from '../streams.ts'
import type { LocalMachine } from './local-machine.ts'
import { randomSuffix } from './random.node.ts'

/** The LocalMachine implementation for the real host. */
export function localMachine(environment: Environment): LocalMachine {
  return {
    randomSuffix,
    edit: async (text, ending) => (await import('./editor.node.ts')).editInFile(environment, text, ending),
    diff: async (differences) => (await import('./differ.node.ts')).runDiff(environment, differences),
    plugin: async (words, least) => (await import('./plugins.node.ts')).runPlugin(words, environment.variables, least),
    which: (command) => findExecutable(command, environment.variables),
    capture: async (...given) => (await import('./capture.node.ts')).capture(environment, ...given),
    writeFile: async (path, text, options) =>
      (await import('./local-file.node.ts')).writeFile(environment.workingFolder, path, text, options?.isPrivate),
    download: async (url) => (await import('./resources/fetched.node.ts')).download(url),
  }
}
