import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { typeOf } from '../../../main/explain/objects/relations/object-reader.ts'
import type { Picture } from './picture.ts'

const declared = import.meta.glob<Picture | readonly Picture[]>('./*/picture.ts', { eager: true, import: 'picture' })
const pictures: readonly Picture[] = Object.values(declared).flat()

export const pictureOf = (object: ApiObject): Picture | undefined =>
  pictures.find(({ types }) => types.includes(typeOf(object)))
