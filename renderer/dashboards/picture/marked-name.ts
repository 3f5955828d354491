import { code } from '../../../main/text/marked-text.ts'

const templateHash = /-[bcdfghj-np-tv-xz24-9]{6,10}(-[bcdfghj-np-tv-xz24-9]{5})$/

/** Marks a name or a `namespace/name` as code, without the default namespace and a pod's template hash. */
export const markedName = (key: string): string => code(key.replace(/^default\//, '').replace(templateHash, '-…$1'))
