import { lazyView } from '../../../shared/design/view-content.ts'
import type { Picture } from '../picture.ts'

export const picture: Picture = {
  types: ['Namespace'],
  title: 'What is inside, and what is shared',
  component: lazyView(() => import('./NamespacePicture.vue')),
}
