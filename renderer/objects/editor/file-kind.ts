import { parseYaml } from '../../../main/api/machinery/codec/yaml.ts'
import { isObject } from '../../../main/api/machinery/json-value.ts'
import type { EditedFile } from '../../../preload/contract/terminal-marks.ts'
import { readFile } from './file-contents.ts'
import { sourceOf } from './file-source.ts'

/** A `saved-manifest` is checked as a `manifest` is, but the kubelet or a waiting kubectl applies it. */
export type FileKind = 'text' | 'yaml' | 'saved-manifest' | 'manifest'

const kubeconfig = /^\/etc\/kubernetes\/[^/]+\.conf$|\/\.kube\/config$/
const toolFile = /\/(?:Chart|values(?:[-.][^/]*)?|kustomization|package|package-lock|(?:docker-)?compose)\.\w+$/i
const toolConfiguration =
  /^apiVersion: *["']?(?:(?:kubeadm|audit|[\w.]+\.config)\.k8s|kind\.x-k8s)\.io\/|^kind: Config$/m

export function kindOf({ path, isTemporary }: EditedFile, text: string): FileKind {
  if (!/\.(?:ya?ml|json)$/i.test(path)) return kubeconfig.test(path) ? 'yaml' : 'text'
  if (isTemporary || path.startsWith('/etc/kubernetes/manifests/')) return 'saved-manifest'
  if (path.includes('/templates/') && text.includes('{{')) return 'text'
  const isPatch = /^- op:|^\s*(?:- )?\$patch:/m.test(text) || (/patch[^/]*$/.test(path) && /^spec:/.test(text))
  const isForTool = /^\/(?:etc|var)\//.test(path) || toolFile.test(path) || toolConfiguration.test(text)
  return isPatch || isForTool ? 'yaml' : 'manifest'
}

/** Tells whether a kustomization in the file's folder, or in the one above, lists it as a patch. */
export async function isKustomizePatch(file: EditedFile): Promise<boolean> {
  const parts = file.path.split('/')
  const candidates = [-1, -2].flatMap((up) =>
    ['kustomization.yaml', 'kustomization.yml'].map(async (name) => {
      const text = await readFile(sourceOf({ ...file, path: [...parts.slice(0, up), name].join('/') }))
      return patchesOf(parseYaml(text ?? '')).includes(parts.slice(up).join('/'))
    }),
  )
  // A kustomization that cannot be read or parsed lists nothing.
  return (await Promise.allSettled(candidates)).some((result) => result.status === 'fulfilled' && result.value)
}

function patchesOf(kustomization: unknown): string[] {
  if (!isObject(kustomization)) return []
  return ['patches', 'patchesStrategicMerge', 'patchesJson6902']
    .flatMap((field): unknown => kustomization[field] ?? [])
    .map((entry) => String(isObject(entry) ? entry['path'] : entry).replace(/^\.\//, ''))
}
