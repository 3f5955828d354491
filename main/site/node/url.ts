import { productFolder } from '../folders.ts'

export const { URL } = globalThis

/** A module's own address is a web address, and counts as a file of the product. */
export function fileURLToPath(url: string | URL): string {
  const { protocol, pathname } = new URL(url)
  return protocol === 'file:' ? decodeURIComponent(pathname) : `${productFolder}/${pathname.split('/').at(-1)}`
}
