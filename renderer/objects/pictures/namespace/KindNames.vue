<script setup lang="ts">
import { computed } from 'vue'
import { keyOf } from '../../../../main/explain/objects/object.ts'
import ObjectLink from '../../../shared/components/ObjectLink.vue'
import MoreItems from '../../../shared/design/MoreItems.vue'
import { countText } from '../../../../main/text/number.ts'
import type { KindGroup } from './contents.ts'

/** A kind with its first `count` names, or with its number alone. */
const props = defineProps<{ group: KindGroup; count: number }>()
/** A name this long needs the tile to itself. */
const longName = 24
const shown = computed(() =>
  props.group.references.slice(0, props.count).some(({ name }) => name.length > longName) ? 1 : props.count,
)
const listedMax = 200
const shortKinds: Readonly<Record<string, string>> = { PersistentVolumeClaim: 'Claim' }
</script>

<template>
  <li class="kind-names" :class="{ tile: shown > 0 }">
    <span v-if="shown > 0" class="second">{{ shortKinds[group.kind] ?? group.kind }}</span>
    <span class="names">
      <ObjectLink v-for="each in group.references.slice(0, shown)" :key="keyOf(each)" :reference="each" />
      <MoreItems
        :count="group.references.length - shown"
        :text="
          shown > 0
            ? `+${countText(group.references.length - shown)}`
            : `${shortKinds[group.kind] ?? group.kind} ${countText(group.references.length)}`
        "
        :label="`${group.kind} objects`"
      >
        <ObjectLink v-for="each in group.references.slice(shown, listedMax)" :key="keyOf(each)" :reference="each" />
        <span v-if="group.references.length > listedMax" class="third">The Objects view lists the others.</span>
      </MoreItems>
    </span>
  </li>
</template>

<style scoped>
.kind-names,
.names {
  display: flex;
  align-items: baseline;
  gap: 0 5px;
  min-width: 0;
  max-width: 100%;
}
.picture .kind-names.tile {
  padding: 1px 5px;
}
.names > .link {
  color: var(--text);
}
</style>
