import { constants, promises } from './fs.ts'

export { constants }
export const { access, appendFile, copyFile, cp, lstat, mkdir, open, readFile, readdir, readlink } = promises
export const { realpath, rename, rm, stat, utimes, writeFile } = promises
