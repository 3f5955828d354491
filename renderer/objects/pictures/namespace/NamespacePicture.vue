<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import { useSize } from '../../../dashboards/picture/use-size.ts'
import { referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import MoreItems from '../../../shared/design/MoreItems.vue'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import QuotaBar from '../../answers/quota/QuotaBar.vue'
import { field } from '../frame/field.ts'
import ObjectPicture from '../frame/ObjectPicture.vue'
import CrossingGroup from './CrossingGroup.vue'
import type { NamespaceDefault } from './defaults.ts'
import KindNames from './KindNames.vue'
import { useNamespace } from './use-namespace.ts'

const props = defineProps<{ object: ApiObject }>()
const navigation = useNavigation()
const { model, loading, gaps } = useNamespace(() => props.object)
const frame = useTemplateRef('frame')
const size = useSize(computed(() => (frame.value?.$el as HTMLElement | undefined) ?? null))
/** In pixels. */
const [tallFrom, spacedFrom] = [540, 620]
/** How many of each part are drawn. It depends on the height, so the class `stretches` keeps that from the terminal. */
const most = computed(() => {
  return size.height < tallFrom
    ? { kinds: 7, names: 1, limits: 4, defaults: 4, crossings: 7 }
    : { kinds: 12, names: 2, limits: 8, defaults: 4, crossings: 12 }
})

/** The order in which names (0), rights (1) and connections (2) get a row, until the rows are used up. */
const turns = [0, 1, 2, 0, 2, 0, 2, 1, 0, 2, 1, 0, 2, 1, 0, 2, 1, 0, 2]
const groups = computed(() => {
  const { names, rights, connections } = model.value
  const all = [
    { part: 'names', title: 'Names', crossings: names, count: 0 },
    { part: 'rights', title: 'Rights', crossings: rights, count: 0 },
    { part: 'connections', title: 'Connections', crossings: connections?.crossings, count: 0 },
  ]
  let left = most.value.crossings
  for (const turn of turns) {
    const group = all[turn]
    if (!group || left === 0 || group.count >= (group.crossings?.length ?? 0)) continue
    group.count++
    left--
  }
  return all
})
const sources = computed(() => [
  ...groups.value.flatMap(
    ({ crossings, count }) => crossings?.slice(0, count).flatMap(({ source }) => source?.object ?? []) ?? [],
  ),
  ...(model.value.limits ?? []).map(({ quota }) => quota),
  ...model.value.defaults.map(({ object }) => object),
])
const tie = ({ object, path }: NamespaceDefault): object =>
  field(path, object.kind === 'Namespace' ? undefined : object)

function open({ object }: NamespaceDefault): void {
  if (object.kind === 'LimitRange') navigation.ask('limit-range', referenceTo(object))
  else navigation.selectObject(referenceTo(object))
}
</script>

<template>
  <ObjectPicture
    ref="frame"
    class="stretches"
    :object="object"
    :label="`Namespace ${object.metadata.name}: what is inside, what is shared, and what crosses its edge`"
    :verdict="model.verdict.text"
    :mark="model.verdict.mark"
    :gaps="gaps"
    :sources="sources"
    :aria-busy="loading"
  >
    <template v-if="object.metadata.deletionTimestamp" #tools>
      <button class="button" @click="navigation.ask('finalizers')">What remains?</button>
    </template>
    <div
      class="namespace-picture"
      :class="{ terminating: object.metadata.deletionTimestamp, spaced: size.height >= spacedFrom }"
    >
      <div class="boundary" />
      <p class="outside-title heading">Outside<small>other namespaces and users</small></p>
      <p class="title clip" v-bind="field(['metadata', 'name'])">
        <span class="heading">Inside namespace</span> <b class="fact">{{ object.metadata.name }}</b>
      </p>

      <div class="edge">
        <CrossingGroup v-for="{ part, ...group } in groups" :key="part" v-bind="group" :data-part="part" />
      </div>

      <div class="own">
        <ul class="kinds" data-part="inside" aria-label="Inside">
          <KindNames
            v-for="group in model.inside.slice(0, most.kinds)"
            :key="group.kind"
            :group="group"
            :count="most.names"
          />
          <li v-if="model.inside.length > most.kinds">
            <MoreItems :count="1" :text="`+${model.inside.length - most.kinds} kinds`" label="Other kinds">
              <ul class="kinds">
                <KindNames
                  v-for="group in model.inside.slice(most.kinds)"
                  :key="group.kind"
                  :group="group"
                  :count="2"
                />
              </ul>
            </MoreItems>
          </li>
        </ul>

        <section class="quota" data-part="quota" aria-label="Quota">
          <p class="heading">
            Quota<small v-if="!model.limits">not read yet</small><small v-else-if="!model.limits.length">none</small>
            <small v-else>used, by workload</small>
            <button
              v-if="model.limits?.[most.limits]"
              class="more"
              @click="navigation.ask('quota', referenceTo(model.limits[most.limits]!.quota))"
            >
              +{{ model.limits.length - most.limits }}
            </button>
          </p>
          <button
            v-for="limit in model.limits?.slice(0, most.limits)"
            :key="`${limit.quota.metadata.name} ${limit.name}`"
            class="limit"
            v-bind="field(['spec', 'hard', limit.name], limit.quota)"
            @click="navigation.ask('quota', referenceTo(limit.quota))"
          >
            <QuotaBar :limit="limit" />
          </button>
        </section>

        <section class="defaults" data-part="defaults" aria-label="Defaults">
          <p class="heading">Defaults<small>for a new pod</small></p>
          <button
            v-for="each in model.defaults.slice(0, most.defaults)"
            :key="each.label"
            :title="`${each.label}: ${each.text}`"
            v-bind="tie(each)"
            @click="open(each)"
          >
            <span class="second">{{ each.label }}</span> <span class="fact clip">{{ each.text }}</span>
          </button>
        </section>
      </div>

      <section class="shared" data-part="shared" aria-label="Shared">
        <p class="heading">Shared<small>in no namespace</small></p>
        <ul class="kinds">
          <KindNames v-for="group in model.shared" :key="group.kind" :group="group" :count="2" />
        </ul>
        <p v-if="!model.shared.length" class="third">It uses no node, volume or class.</p>
      </section>
    </div>
  </ObjectPicture>
</template>

<style scoped>
/* The edge runs between the two halves of the arrows' column. */
.namespace-picture {
  --crossing-gap: 2px;
  --group-padding: 3px;
  display: grid;
  grid-template:
    auto auto auto auto /
    [start] 0 [outside] minmax(0, 1fr) [arrow] 24px [edge] 24px [inside] minmax(0, 1.2fr) [own] 6px [end];
}
.boundary {
  grid-area: 1 / edge / 4 / end;
  border: 2px solid var(--text-third);
  border-radius: var(--radius-large);
  background: color-mix(in srgb, var(--text) 4%, transparent);
}
.terminating .boundary {
  border-style: dashed;
  border-color: var(--state-terminating);
}
.outside-title {
  grid-area: 1 / start / 2 / arrow;
  padding-top: 5px;
  white-space: normal;
}
.outside-title small {
  display: inline-block;
}
.title {
  grid-area: 1 / edge / 2 / own;
  padding: 4px 0 2px var(--space-2);
}
.edge {
  display: grid;
  grid-area: 3 / start / 4 / own;
  grid-template-columns: subgrid;
  padding-bottom: 3px;
}
.edge :deep(.arrow) {
  grid-column: 2 / 4;
}
.edge :deep(.end.inside) {
  grid-column: 4;
}
.own {
  display: grid;
  grid-area: 2 / edge / 3 / own;
  grid-template-columns: minmax(0, 1fr);
  align-content: start;
  gap: 6px;
  padding: 0 0 4px var(--space-2);
}
.shared {
  grid-area: 4 / start / 5 / end;
  padding-top: 5px;
}
.kinds {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 3px;
}
.quota {
  display: grid;
  grid-template-columns: fit-content(42%) minmax(0, 1fr) auto;
  gap: 2px 5px;
}
.quota > * {
  grid-column: 1 / -1;
}
.limit {
  display: grid;
  grid-template-columns: subgrid;
  text-align: left;
}
.more {
  margin-left: 6px;
  font-weight: 400;
  text-decoration: underline dotted;
}
.defaults {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
}
.defaults button {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  column-gap: 4px;
  text-align: left;
}
.defaults button:hover .fact {
  color: var(--accent-text);
}
@container picture (width >= 700px) {
  .namespace-picture {
    grid-template:
      auto minmax(0, 1fr) /
      [start] 0 [outside] minmax(0, 1.15fr) [arrow] 21px [edge] 21px [inside] minmax(0, 1.25fr) [own] minmax(0, 1.4fr)
      [end] minmax(10em, 0.66fr);
    min-height: 270px;
  }
  /* A row has two lines, and without a gap its note could belong to the next row. */
  .spaced {
    --crossing-gap: 8px;
    --group-padding: 6px;
  }
  .boundary {
    grid-row: 1 / -1;
  }
  .edge {
    grid-row: 2;
  }
  .own {
    grid-area: 1 / own / -1 / end;
    gap: var(--space-2);
    margin: 8px 0 8px 6px;
    padding: 0 var(--space-2);
    border-left: 1px solid var(--hairline);
  }
  .shared {
    grid-area: 1 / end / -1 / -1;
    padding-left: var(--space-2);
  }
  .shared .heading small {
    display: block;
    margin: 0 0 4px;
  }
  .shared :deep(.kind-names) {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    width: 100%;
  }
  .shared :deep(.names) {
    flex-wrap: wrap;
  }
}
</style>
