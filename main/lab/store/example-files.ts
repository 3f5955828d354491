/** The example shop's files: `resources/example` in the product, and `shop` in a lab's workspace. */
import { lstatSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { loadExampleFiles } from '../host/loading.ts'
import { writeStaged } from './staged.ts'

const folderIn = (workspace: string): string => join(workspace, 'shop')
const exists = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) !== undefined

/** Lists what is not a folder, by its path below `folder`. It follows no link. */
function filesIn(folder: string): string[] {
  if (!lstatSync(folder, { throwIfNoEntry: false })?.isDirectory()) return []
  return readdirSync(folder).flatMap((name) =>
    lstatSync(join(folder, name)).isDirectory() ? filesIn(join(folder, name)).map((each) => `${name}/${each}`) : name,
  )
}

async function originals(product: string): Promise<Map<string, Buffer>> {
  await loadExampleFiles()
  const folder = join(product, 'resources', 'example')
  const files = new Map(filesIn(folder).map((name) => [name, readFileSync(join(folder, name))]))
  // The shop has its own copy, because the user may change or delete the workspace's sample.
  return files.set('platform/gateway-api.yaml', readFileSync(join(product, 'resources/manifests/gateway-api.yaml')))
}

/** Replaces the workspace's shop with the original. */
export async function restoreExampleFiles(workspace: string, product: string): Promise<void> {
  const files = await originals(product)
  writeStaged(folderIn(workspace), (staging) => {
    for (const [name, bytes] of files) {
      const path = join(staging, name)
      mkdirSync(dirname(path), { recursive: true })
      writeFileSync(path, bytes)
    }
  })
}

/** Copies the shop into a workspace that has none. */
export async function addExampleFiles(workspace: string, product: string): Promise<void> {
  if (!exists(folderIn(workspace))) await restoreExampleFiles(workspace, product)
}

/** Lists the changed and added files, which `restoreExampleFiles` would discard. */
export async function editedExampleFiles(workspace: string, product: string): Promise<string[]> {
  const files = await originals(product)
  const isOriginal = (name: string): boolean => {
    const [path, bytes] = [join(folderIn(workspace), name), files.get(name)]
    const stat = lstatSync(path)
    return stat.isFile() && stat.size === bytes?.length && bytes.equals(readFileSync(path))
  }
  return filesIn(folderIn(workspace))
    .filter((name) => !isOriginal(name))
    .sort()
}
