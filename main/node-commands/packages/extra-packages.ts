import { debianPackages, withDependencies } from '../../node/runtime/images/packages.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { installOptional, isOptional, unpackPackage } from '../../programs/packages/installed.ts'
import { missingVersion } from '../../programs/packages/notes.ts'
import { matches, packagesIn, savePackages } from './package-database.ts'

/** Whether a node can install this package of the containers' repository. It has no pip, Python 2 or Node.js. */
export const isExtra = (name: string): boolean =>
  isOptional(name) || (debianPackages.has(name) && !['python', 'python3-pip', 'nodejs', 'npm'].includes(name))

/** Installs a package that the node does not have from the start. `request` is `NAME` or `NAME=VERSION`. */
export async function installExtra(context: ProcessContext, request: string): Promise<void> {
  const [wanted = '', pin = '*'] = request.split('=')
  if (isOptional(wanted)) return installOptional(context, wanted)
  const offered = debianPackages.get(wanted)!.version
  if (!matches(pin, offered)) throw missingVersion(request, offered, 100)
  const { files } = context
  for (const name of withDependencies([wanted]) as readonly string[]) {
    const packages = packagesIn(files)
    // The node's own Python already has its dependencies.
    if (packages.some((each) => each.name === name) || name === 'python3.11') continue
    const { version } = debianPackages.get(name)!
    await context.sleep(150)
    unpackPackage(files, name)
    savePackages(files, [...packages, { name, version, description: name, status: 'install ok installed' }])
    await context.stdout.write(`Setting up ${name} (${version}) ...\n`)
  }
}
