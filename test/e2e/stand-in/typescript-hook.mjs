import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { transformSync } from 'rolldown/utils'

const folder = new URL('.', import.meta.url).href

/**
 * Node 20 cannot load the stand-in's TypeScript files by itself.
 * @type {import('node:module').LoadHook}
 */
export const load = (url, context, next) => {
  if (!url.startsWith(folder) || !url.endsWith('.ts')) return next(url, context)
  const path = fileURLToPath(url)
  const { code, errors } = transformSync(path, readFileSync(path, 'utf8'))
  if (errors.length > 0) throw errors[0]
  return { format: 'module', source: code, shortCircuit: true }
}
