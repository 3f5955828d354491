/** The start of a member's name that could leave the target directory: slashes, and everything up to the last `..`. */
export function unsafePrefix(name: string): string {
  const parts = name.split('/')
  const through = parts.slice(0, parts.lastIndexOf('..') + 1).join('/')
  return through + /^\/*/.exec(name.slice(through.length))![0]
}

export const hasParentComponent = (name: string): boolean => name.split('/').includes('..')

/** Whether a symbolic link with this target may point outside the tree that holds it. */
export const mayEscape = (target: string): boolean => target.startsWith('/') || hasParentComponent(target)
