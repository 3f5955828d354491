/** Tells whether a command line names the file, or hands kubectl, Helm or Kustomize a folder that may hold it. */
export function mayRead(line: string, path: string): boolean {
  const words = line.split(/[\s;|&<>=()'"]+/).filter((word) => word !== '')
  if (words[0] === 'code') return false
  const parts = path.split('/').slice(1)
  const name = parts.pop()!
  if (/\s/.test(name) && line.replaceAll('\\', '').includes(name)) return true
  if (words.some((word) => word.split('/').at(-1) === name)) return true
  const takesFolders = /\b(?:apply|create|replace|diff)\b.*\s-(?:\w?[fk]|-filename)\b|\b(?:helm|kustomize)\s/.test(line)
  const isFolder = (word: string): boolean => {
    const last = word
      .replace(/\/$|\/?\*[^/]*$/, '')
      .split('/')
      .at(-1)!
    return /^\.{0,2}$/.test(last) || parts.includes(last)
  }
  return takesFolders && words.some(isFolder)
}
