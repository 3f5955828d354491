import { defineStore } from 'pinia'
import { computed, ref, watch } from 'vue'
import { useLesson } from './lessons.ts'
import { useNavigation, type Place } from './navigation.ts'
import { useSettings } from './settings.ts'

/** The pictures that the map always has. Each has the route `map/ID`. */
export const mapPictures = [
  { id: 'cluster', title: 'Cluster' },
  { id: 'application', title: 'Application' },
] as const

export type MapPicture = (typeof mapPictures)[number]['id']

const clusterRoutes = ['cluster', 'node', 'nodes', 'pod', 'path', 'versions']
const panelRoutes = ['call', 'policies', 'corrections']

function pictureAt({ view, path: [first = ''] }: Place): MapPicture | undefined {
  if (view !== 'map') return undefined
  return first === 'application' ? first : clusterRoutes.includes(first) ? 'cluster' : undefined
}

/** Which picture the map shows. A route that names none shows the one that the user chose. */
export const useMapPicture = defineStore('map-picture', () => {
  const [lesson, navigation, settings] = [useLesson(), useNavigation(), useSettings()]
  /** Application stays for a while, although the settings do not name it: in a lesson, or behind a line's panel. */
  const isKept = ref(false)
  watch(
    () => navigation.place,
    (place) => {
      const named = pictureAt(place)
      if (named === 'application') isKept.value ||= lesson.isPractising || panelRoutes.includes(place.path[1] ?? '')
      else if (named || place.view !== 'map') isKept.value = false
    },
    { immediate: true, flush: 'sync' },
  )
  watch([() => lesson.isPractising, () => lesson.state?.pageIndex], () => (isKept.value = false))
  // A lesson's text is about the cluster's picture, unless its page names the other.
  const usual = computed(() =>
    !lesson.isPractising && settings.mapPicture === 'application' ? 'application' : 'cluster',
  )

  function choose(picture: MapPicture): void {
    if (!lesson.isPractising) settings.mapPicture = picture
    navigation.go('map', picture)
  }
  return {
    shown: computed((): MapPicture => pictureAt(navigation.place) ?? (isKept.value ? 'application' : usual.value)),
    choose,
  }
})
