<script setup lang="ts">
import { computed } from 'vue'
import { nodeReference } from '../../../main/explain/objects/object.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import { counted } from '../../../main/text/number.ts'
import SidePanel from '../canvas/SidePanel.vue'
import VersionTag from '../canvas/VersionTag.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import type { ComponentVersion } from '../../shared/stores/version-skew.ts'
import { useVersions } from '../../shared/stores/versions.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import NodeName from '../../dashboards/picture/NodeName.vue'

const namedMax = 6
const navigation = useNavigation()
const versions = useVersions()
/** One row for the nodes on which a component has the same version and skew. */
const rows = computed(() => {
  const groups = new Map<string, { first: ComponentVersion; nodes: Set<string> }>()
  for (const each of versions.all) {
    const key = `${each.component} ${each.version} ${each.reason}`
    if (!groups.has(key)) groups.set(key, { first: each, nodes: new Set() })
    groups.get(key)!.nodes.add(each.node)
  }
  const all = [...groups].map(([key, { first, nodes }]) => ({ key, first, nodes: [...nodes].sort() }))
  const rank = ({ first }: (typeof all)[number]): number => Number(first.skew !== 'unsupported')
  return all.sort((one, other) => rank(one) - rank(other))
})
const select = (name: string): void => navigation.selectObject(nodeReference(name))
</script>

<template>
  <SidePanel label="Versions">
    <div class="body">
      <ul>
        <li v-for="{ key, first, nodes } in rows" :key="key">
          <p class="top">
            <b class="fact">{{ first.component }}</b> <VersionTag :of="first" />
          </p>
          <p v-if="first.skew === 'unsupported'" class="reason">Unsupported: it {{ first.reason }}.</p>
          <p class="nodes">
            <button v-for="node in nodes.slice(0, namedMax)" :key="node" class="fact second" @click="select(node)">
              {{ node }}
            </button>
            <MoreItems
              :count="nodes.length - namedMax"
              label="Other nodes"
              :text="`and ${counted(nodes.length - namedMax, 'other node')}`"
            >
              <NodeName v-for="node in nodes.slice(namedMax)" :key="node" :name="node" />
            </MoreItems>
          </p>
        </li>
      </ul>
      <p class="second">
        No component may be a minor version newer than an API server that it uses. The kubelet and kube-proxy may be
        three older, and the other components one. An arrow marks what is older than the newest API server.
      </p>
      <CommandHint command="kubectl get nodes" />
    </div>
  </SidePanel>
</template>

<style scoped>
.body {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 10px;
  padding: 6px 14px 12px;
  overflow: auto;
}
li {
  padding: 6px 0;
  border-bottom: 1px solid var(--hairline);
}
.top {
  display: flex;
  justify-content: space-between;
}
.reason {
  color: var(--danger);
}
.nodes {
  display: flex;
  flex-wrap: wrap;
  gap: 0 10px;
}
.nodes button {
  min-height: 24px;
}
.nodes button:hover {
  text-decoration: underline;
}
</style>
