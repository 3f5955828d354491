import { defineStore } from 'pinia'
import { computed, shallowRef, watch } from 'vue'
import { viewDeclarations } from '../../../preload/contract/views.ts'
import { useLesson } from './lessons.ts'
import { useNavigation, type Place } from './navigation.ts'

export interface LeftDocument {
  readonly place: Place
  /** Completes "Back to". */
  readonly title: string
}

/** The picture that shows a change to a user who came from `place`: the same dashboard, or else the map. */
function pictureFrom(place: Place): Place {
  if (viewDeclarations.some(({ name, destination }) => name === place.view && destination === 'components'))
    return place
  return { view: 'map', path: place.view === 'map' && place.path[0] === 'application' ? ['application'] : [] }
}

/** The document that has given its place to the picture after a change, until the user returns or goes elsewhere. */
export const useLeftDocument = defineStore('left-document', () => {
  const lesson = useLesson()
  const navigation = useNavigation()
  const current = shallowRef<LeftDocument>()
  let picture = pictureFrom(navigation.place)

  watch(
    () => navigation.place,
    (place, before) => {
      if (place.view !== before.view) current.value = undefined
      if (place.view !== 'editor') picture = pictureFrom(place)
    },
    { flush: 'sync' },
  )
  watch(
    () => lesson.state?.pageIndex,
    () => (current.value = undefined),
  )

  return {
    current: computed(() => current.value),
    /** Shows the picture in place of the open document. */
    leave(title: string): void {
      const { place } = navigation
      navigation.open(picture)
      navigation.keepFocus()
      current.value = { place, title }
    },
    reopen(): void {
      if (current.value) navigation.open(current.value.place)
    },
  }
})
