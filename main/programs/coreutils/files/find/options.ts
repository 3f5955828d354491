import type { Primary } from './arguments.ts'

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

const ignoredWithOperand: Primary = async (word, args) => {
  await args.operand(word)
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
  ['-regextype', ignoredWithOperand],
  ['-xdev', ignored],
  ['-mount', ignored],
  ['-noleaf', ignored],
])
