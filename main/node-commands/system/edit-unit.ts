import { FileError } from '../../node/file-error.ts'
import { ExecError, type ProcessContext } from '../../node/runtime/processes/program.ts'
import { fullName } from '../../node/systemd/options.ts'
import type { Systemd } from '../../node/systemd/systemd.ts'
import { adminFolder } from '../../node/systemd/unit-file/unit-files.ts'

/** `systemctl edit`: opens a unit's override.conf in an editor, or with --full its unit file, then reloads. */
export async function editUnits(
  context: ProcessContext,
  systemd: Systemd,
  names: readonly string[],
  flags: ReadonlySet<string>,
): Promise<number> {
  const { env, files } = context
  const fail = (message: string): Promise<number> => context.stderr.write(`${message}\n`).then(() => 1)
  if (names.length === 0) return fail('Too few arguments.')
  if (!context.descriptors[1]?.terminal) return fail('Cannot edit units if not on a tty.')
  const editor = (env.get('SYSTEMD_EDITOR') || env.get('EDITOR') || env.get('VISUAL') || 'nano').trim().split(/\s+/)
  for (const unit of names.map(fullName)) {
    const service = systemd.load(unit)
    if (!service) systemd.refuseIfInstalled(unit)
    if (!service && !flags.has('f'))
      return fail(`No files found for ${unit}.\nRun 'systemctl edit --force --full ${unit}' to create a new unit.`)
    if (service?.settings.loadState === 'masked') return fail(`Cannot edit ${unit}: unit is masked.`)
    const [folder, name] = flags.has('l') ? [adminFolder, unit] : [`${adminFolder}/${unit}.d`, 'override.conf']
    const [path, draft] = [`${folder}/${name}`, `${folder}/.#${name}${context.pid}`]
    const packaged = flags.has('l') && service ? systemd.sourcesOnDisk(service)[0]?.text : undefined
    try {
      files.makeDirectory(folder, { parents: true })
      files.write(draft, files.exists(path) ? files.read(path).slice() : (packaged ?? ''))
      await context.spawn([...editor, draft]).wait()
      if (files.readText(draft).trim() !== '') files.rename(draft, path)
      else {
        files.remove(draft)
        await context.stderr.write(`Editing "${path}" canceled: temporary file is empty.\n`)
      }
    } catch (error) {
      if (!(error instanceof FileError || error instanceof ExecError)) throw error
      return fail(`Cannot edit ${path} with ${editor[0]}: ${error.message}`)
    }
  }
  return context.replace(['/usr/bin/systemctl', 'daemon-reload'])
}
