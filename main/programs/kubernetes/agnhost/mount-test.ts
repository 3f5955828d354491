import { FileError } from '../../../node/file-error.ts'
import type { FileSystem } from '../../../node/runtime/files/file-system.ts'
import { goFileMode } from '../../lib/go-file-mode.ts'
import { readGoFlags } from '../../lib/go-flags.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

const content = 'mount-tester new file\n'
const pollMs = 2_000

/**
 * `agnhost mounttest`: creates files with given permissions and prints information about paths. The order of operations
 * matters, because one command can create a file and also print its mode.
 */
export async function mountTest(context: ProcessContext, words: readonly string[]): Promise<number> {
  const flags = await readGoFlags(context, words, {
    fs_type: '',
    file_mode: '',
    file_perm: '',
    file_owner: '',
    new_file_0644: '',
    new_file_0666: '',
    new_file_0660: '',
    new_file_0777: '',
    file_content: '',
    file_content_in_loop: '',
    retry_time: 180,
    break_on_expected_content: true,
  })
  if (!flags) return 1
  const asked = flags.values
  const { files } = context
  let code = 0
  /** Prints one property of a path. A failure is printed and sets the exit code, but later checks still run. */
  const report = async (
    path: string,
    operation: string,
    failed: (reason: string) => string,
    fact: () => string,
  ): Promise<void> => {
    if (path === '') return
    let text: string
    try {
      text = fact()
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      code = 1
      text = failed(reasonOf(error, operation, path))
    }
    await context.stdout.write(`${text}\n`)
  }
  const quoted = (path: string): string => JSON.stringify(path)
  const contentOf = (path: string): string => `content of file ${quoted(path)}: ${files.readText(context.path(path))}`
  await report(
    asked.fs_type,
    '',
    (reason) => `error from statfs(${quoted(asked.fs_type)}): ${reason}`,
    () => `mount type of ${quoted(asked.fs_type)}: ${typeText(fileSystemType(files, context.path(asked.fs_type)))}`,
  )
  for (const mode of ['0644', '0666', '0660', '0777'] as const) {
    const path = asked[`new_file_${mode}`]
    await report(
      path,
      'open',
      (reason) => `error writing new file ${quoted(path)}: ${reason}`,
      () => {
        files.write(context.path(path), content, { mode: parseInt(mode, 8) })
        return contentOf(path)
      },
    )
  }
  await report(
    asked.file_mode,
    'stat',
    (reason) => `error from Stat(${quoted(asked.file_mode)}): ${reason}`,
    () => `mode of file ${quoted(asked.file_mode)}: ${goFileMode(files.get(context.path(asked.file_mode)))}`,
  )
  await report(
    asked.file_perm,
    'stat',
    (reason) => `error from Stat(${quoted(asked.file_perm)}): ${reason}`,
    () =>
      `perms of file ${quoted(asked.file_perm)}: ${goFileMode({ kind: 'file', mode: files.get(context.path(asked.file_perm)).mode & 0o777 })}`,
  )
  await report(
    asked.file_owner,
    '',
    (reason) => `error from stat(${quoted(asked.file_owner)}): ${reason}`,
    () => {
      const { uid, gid } = files.get(context.path(asked.file_owner))
      return `owner UID of ${quoted(asked.file_owner)}: ${uid}\nowner GID of ${quoted(asked.file_owner)}: ${gid}`
    },
  )
  await report(
    asked.file_content,
    'open',
    (reason) => `error reading file content for ${quoted(asked.file_content)}: ${reason}`,
    () => contentOf(asked.file_content),
  )
  if (
    asked.file_content_in_loop !== '' &&
    !(await follow(context, asked.file_content_in_loop, asked.retry_time * 1000, asked.break_on_expected_content))
  )
    code = 1
  return code
}

/** Prints a file every two seconds. Returns false if the last read failed. */
async function follow(context: ProcessContext, path: string, forMs: number, untilExpected: boolean): Promise<boolean> {
  let readable = true
  for (const startedAt = context.clock.now(); context.clock.now() - startedAt < forMs; await context.sleep(pollMs)) {
    try {
      const text = context.files.readText(context.path(path))
      readable = true
      await context.stdout.write(`content of file ${JSON.stringify(path)}: ${text}\n`)
      if (untilExpected && text === content) break
      if (untilExpected) await context.stdout.write(`Unexpected content. Expected: ${content}. Retrying\n`)
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      readable = false
      await context.stdout.write(`Error reading file ${path}: ${reasonOf(error, 'open', path)}, retrying\n`)
    }
  }
  return readable
}

const reasonOf = (error: FileError, operation: string, path: string): string =>
  `${operation === '' ? '' : `${operation} ${path}: `}${error.message.toLowerCase()}`

/** The type of the file system that contains a path. Throws ENOENT if the path does not exist. */
function fileSystemType(files: FileSystem, path: string): string {
  const found = files.mountable(path)
  if (!found) throw new FileError('ENOENT', path)
  return found.type
}

/** statfs returns a magic number. agnhost prints a name only for tmpfs. */
const magic: Readonly<Record<string, number>> = { ext4: 0xef53, overlay: 0x794c7630, proc: 0x9fa0, sysfs: 0x62656572 }
const typeText = (type: string): string => (type === 'tmpfs' ? type : String(magic[type] ?? 0xef53))
