import type * as NodePath from 'node:path'
import browserPath from 'path-browserify'

export const posix = browserPath as unknown as typeof NodePath
export const { basename, delimiter, dirname, extname, isAbsolute, join, normalize, relative, resolve, sep } = posix
