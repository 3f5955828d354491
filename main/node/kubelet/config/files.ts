import { FileError } from '../../file-error.ts'

/** The part of the node's file system that the kubelet needs to load its configuration. Throws FileError. */
export interface ConfigFiles {
  exists(path: string): boolean
  find(path: string): { readonly kind: string } | undefined
  list(path: string): string[]
  makeDirectory(path: string, options: { readonly parents: boolean }): void
  readText(path: string): string
  write(path: string, text: string, options: { readonly mode: number }): void
}

/** Resolves a path against a directory. An empty path stays empty. */
export const resolved = (base: string, path = ''): string =>
  path === '' ? '' : `${path.startsWith('/') ? '' : base}/${path}`.replace(/\/(?:\.?\/)+/g, '/').replace(/(.)\/$/, '$1')

export const folderOf = (path: string): string => path.replace(/[^/]*$/, '')

export function textOf(files: ConfigFiles, path: string): string | undefined {
  try {
    return files.readText(path)
  } catch (error) {
    if (error instanceof FileError) return undefined
    throw error
  }
}
