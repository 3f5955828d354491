import { defineAsyncComponent } from 'vue'
import type { Picture } from '../picture.ts'

export const picture: Picture = {
  types: ['Pod'],
  title: 'How it starts and stops',
  component: defineAsyncComponent(() => import('./PodPicture.vue')),
}
