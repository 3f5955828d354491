import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { absolutePath } from '../../../node/runtime/files/path.ts'
import { prose } from '../../../text/marked-text.ts'
import { code, didYouMean, listOf, only, state, type Advice } from './advice.ts'
import type { NodeFiles } from './node-files.ts'
import { controlPlaneOf, isOnControlPlane, type Scene } from './scene.ts'

const usualFolders = ['/root', '/root/workspace']
const controlPlaneFiles =
  /^\/(?:etc\/kubernetes\/(?:manifests\/.|admin\.conf|pki\/(?!ca\.crt).)|var\/lib\/etcd|root\/workspace)/
const withoutEnding = (name: string): string => name.replace(/\.\w+$/, '')

/** Finds the existing path that differs from this one by a typo in one of its names, or by its extension. */
export function nearPath(files: NodeFiles, path: string): string | undefined {
  const parts = path.split('/')
  const at = parts.findIndex((_, index) => !files.kindOf(parts.slice(0, index + 1).join('/') || '/'))
  const name = parts[at]
  if (name === undefined) return undefined
  const names = files.list(at === 0 ? '.' : parts.slice(0, at).join('/') || '/')
  const found =
    only(names.filter((each) => withoutEnding(each) === withoutEnding(name))) ?? only(nearestNames(name, names))
  const corrected = found && parts.with(at, found).join('/')
  return corrected && files.kindOf(corrected) ? corrected : undefined
}

/** Finds a file of this name in a folder nearby. */
function pathElsewhere(files: NodeFiles, path: string): string | undefined {
  const name = path.split('/').at(-1) ?? ''
  const below = (folder: string): string[] =>
    files
      .list(folder)
      .slice(0, 100)
      .map((each) => `${folder}/${each}`)
  const folders = ['.', ...below('.'), '..', ...usualFolders, '/root/workspace/manifests']
  const found = folders.map((folder) => `${folder}/${name}`).filter((each) => files.kindOf(each) === 'file')
  const isOneFile = new Set(found.map((each) => absolutePath(files.cwd, each))).size === 1
  return isOneFile ? found[0]?.replace(/^\.\//, '') : undefined
}

/** Says where the file is, if that is known. */
export function misplacedFile(scene: Scene, path: string): Advice | undefined {
  const { files, argv, machine } = scene
  if (scene.isDestructive) return undefined
  const replaced = (found: string): string[] =>
    argv.map((word) => (word === path || word.endsWith(`=${path}`) ? word.slice(0, -path.length) + found : word))
  if (!isOnControlPlane(scene) && controlPlaneFiles.test(absolutePath(files.cwd, path)))
    return state(
      prose`You are on ${code(machine)}, but ${code(path)} belongs on ${code(controlPlaneOf(scene))}. Run the command there`,
    )
  const near = nearPath(files, path)
  if (near) return state(prose`${code(path)} does not exist. ${didYouMean(near)}`, replaced(near))
  const elsewhere = pathElsewhere(files, path)
  if (elsewhere) return state(prose`${code(path)} does not exist. ${didYouMean(elsewhere)}`, replaced(elsewhere))
  return undefined
}

/** Explains a file that the command could not find. */
export function missingFile(scene: Scene, path: string): Advice {
  const misplaced = misplacedFile(scene, path)
  if (misplaced) return misplaced
  const folder = absolutePath(scene.files.cwd, `${path}/..`)
  const where = prose`${code(folder)} on ${code(scene.machine)}`
  if (!scene.files.kindOf(folder)) return state(prose`There is no folder ${where}. Check the path`)
  const similar = scene.isDestructive ? [] : scene.files.list(folder).filter((name) => /\.(?:ya?ml|json)$/.test(name))
  const remedy =
    similar.length > 0
      ? prose`That folder has ${listOf(similar, 'and', 3)}`
      : 'Check the name, or create the file first'
  return state(prose`There is no file ${code(path.split('/').at(-1) ?? path)} in ${where}. ${remedy}`)
}
