import type { Primary } from './arguments.ts'
import { checkValue } from '../../../lib/option-scan.ts'

const maxDepth: Primary = async (word, args, search) => {
  search.depthMax = Number(await args.numeric(word))
  return () => true
}

const minDepth: Primary = async (word, args, search) => {
  search.depthMin = Number(await args.numeric(word))
  return () => true
}

const depthFirst: Primary = (_word, _args, search) => {
  search.depthFirst = true
  return () => true
}

const followLinks: Primary = (_word, _args, search) => {
  search.followsLinks = true
  return () => true
}

const regexType: Primary = async (word, args, search) => {
  search.regexType = await checkValue(search.context, word, await args.operand(word), {
    simulated: 'emacs findutils-default posix-basic grep sed ed posix-extended posix-egrep egrep posix-awk',
    notSimulated: 'awk gnu-awk posix-minimal-basic',
  })
  return () => true
}

const sameFileSystem: Primary = (_word, _args, search) => {
  search.sameFileSystem = true
  return () => true
}

const ignored: Primary = () => {
  return () => true
}

/** find's options, which configure the traversal and always evaluate to true. */
export const options: ReadonlyMap<string, Primary> = new Map([
  ['-maxdepth', maxDepth],
  ['-mindepth', minDepth],
  ['-depth', depthFirst],
  ['-d', depthFirst],
  ['-follow', followLinks],
  ['-regextype', regexType],
  ['-xdev', sameFileSystem],
  ['-mount', sameFileSystem],
  ['-warn', ignored],
  ['-nowarn', ignored],
  ['-ignore_readdir_race', ignored],
  ['-noignore_readdir_race', ignored],
  ['-noleaf', ignored],
])
