import { Box, GraduationCap, Orbit, RefreshCw, TriangleAlert } from '@lucide/vue'
import type { Component } from 'vue'
import { destinationTitles, type DestinationName } from '../../../preload/contract/views.ts'
import { availableViews, type View } from './views.ts'

export interface Destination {
  readonly name: DestinationName
  readonly title: string
  readonly icon: Component
  /** It opens on the first. */
  readonly views: readonly [View, ...View[]]
}

const icons: Readonly<Record<DestinationName, Component>> = {
  map: Orbit,
  components: RefreshCw,
  objects: Box,
  problems: TriangleAlert,
  learn: GraduationCap,
}

/** The destinations that have a view on this lab or real cluster. */
export function availableDestinations(): Destination[] {
  const all = availableViews()
  return (Object.keys(destinationTitles) as DestinationName[]).flatMap((name) => {
    const [first, ...others] = all.filter(({ destination }) => destination === name)
    return first ? { name, title: destinationTitles[name], icon: icons[name], views: [first, ...others] } : []
  })
}
