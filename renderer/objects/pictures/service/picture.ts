import { lazyView } from '../../../shared/design/view-content.ts'
import type { Picture } from '../picture.ts'

export const picture: Picture = {
  types: ['Service'],
  title: 'How a connection gets through',
  component: lazyView(() => import('./ServicePicture.vue')),
}
