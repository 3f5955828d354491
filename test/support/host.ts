/** What a test needs of the computer that runs it. A test that lacks something skips, which fails the run only in CI. */
import { findExecutable } from '../../main/kernel/find-executable.node.ts'

const isLinux = process.platform === 'linux'

const features = new Map([
  // Signals, file modes, symbolic links, `#!` scripts and the POSIX utilities. macOS has BSD's utilities, and Bash 3.2.
  ['posix', process.platform !== 'win32'],
  // /proc, GNU's utilities, and file names that differ only in letter case.
  ['linux', isLinux],
  // The real kubectl and Helm come only for this.
  ['linux-x64', isLinux && process.arch === 'x64'],
  // On a Mac, the window's shortcuts use Command.
  ['control-shortcuts', process.platform !== 'darwin'],
  ['root', process.getuid?.() === 0],
])

/** For `runIf`. Each need is one of the features above, a program on PATH, or a program's absolute path. */
export function has(...needs: string[]): boolean {
  return needs.every((need) => features.get(need) ?? findExecutable(need, process.env) !== undefined)
}
