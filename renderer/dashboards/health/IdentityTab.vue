<script setup lang="ts">
import { SquareTerminal } from '@lucide/vue'
import { computed } from 'vue'
import type { ComponentName } from '../../../preload/contract/components.ts'
import BreakableText from '../../shared/design/BreakableText.vue'
import CauseText from '../../shared/design/CauseText.vue'
import { useLatest } from '../../shared/bridge/stream.ts'
import { commandText } from '../../../main/text/shell-command.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import { ageText } from '../../../main/text/time.ts'
import { code, joined, prose } from '../../../main/text/marked-text.ts'
import type { ComponentInstance } from '../../shared/stores/components.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { useTime } from '../../shared/stores/time.ts'

/** The user that an instance authenticates as, and the certificates in its files. */
const props = defineProps<{ component: ComponentName; instance: ComponentInstance }>()
const terminals = useTerminals()
const time = useTime()
const { value: setup } = useLatest('observe.instanceSetup', () => ({
  component: props.component,
  name: props.instance.name,
}))

const withoutUser: Partial<Record<ComponentName, string>> = {
  'api-server':
    'The API server has one certificate for its clients to check, and one for each kind of server that it calls.',
  etcd: 'etcd is not a Kubernetes user. A client with a certificate from the CA that it trusts can read every key.',
  runtime:
    'The runtime has no Kubernetes identity and no certificates. The kubelet calls it over a Unix socket that only root can open.',
}
const day = (timeMs: number): string => new Date(timeMs).toISOString().slice(0, 10)
const distance = (timeMs: number): string =>
  timeMs > time.now ? `in ${ageText(timeMs - time.now)}` : `${ageText(time.now - timeMs)} ago`
const sentence = computed(() => {
  const isOn = (flag: string): boolean =>
    !!setup.value?.settings.some(({ name, value }) => name === flag && value !== 'false')
  if (props.component === 'etcd' && setup.value?.supervisor !== 'pod' && !isOn('--trusted-ca-file'))
    return 'etcd is not a Kubernetes user. It checks no client certificate, so any client that reaches its port can read and change every key.'
  if (!setup.value?.identity)
    return withoutUser[props.component] ?? 'No credentials can be read from its configuration.'
  const { user, groups, credential, server, token } = setup.value.identity
  return joined(
    [
      prose`It calls ${server ? code(server) : 'the API server'} as ${code(user)}`,
      groups.length > 0 ? prose`, a member of ${joined(groups.map(code), ' and ')}` : '',
      credential === 'token' ? ', with a service account token.' : ', with a client certificate.',
      token
        ? prose` The token is issued by ${code(token.issuer)} and expires on ${day(token.expiresAt)}; the kubelet renews it.`
        : '',
      isOn('--use-service-account-credentials') ? ' Each controller then uses a service account of its own.' : '',
    ],
    '',
  )
})
const permissions = computed(() => {
  const identity = setup.value?.identity
  if (!identity) return undefined
  const groups = identity.credential === 'token' ? [] : identity.groups.map((group) => `--as-group=${group}`)
  return commandText({ words: ['kubectl', 'auth', 'can-i', '--list', `--as=${identity.user}`, ...groups] })
})
</script>

<template>
  <div v-if="setup" class="identity">
    <div class="user">
      <p class="selectable"><CauseText :text="sentence" /></p>
      <CommandHint v-if="permissions" :command="permissions" />
    </div>
    <Panel v-if="setup.certificates.length" title="Certificates" note="From its files, which it reads when it starts">
      <div class="scroller" tabindex="0" role="group" aria-label="Certificates">
        <table class="selectable">
          <thead>
            <tr>
              <th>Purpose and file</th>
              <th>Subject</th>
              <th class="issuer">Issuer</th>
              <th class="expiry">Expiry</th>
              <th class="action"><span class="visually-hidden">Command</span></th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="({ purpose, path, details, problem, command }, index) in setup.certificates" :key="index">
              <th scope="row">
                {{ purpose }}
                <p class="fact third"><BreakableText :text="path" /></p>
                <p v-if="problem" class="problem">This certificate {{ problem }}.</p>
              </th>
              <template v-if="details">
                <td class="fact">
                  <BreakableText
                    :text="[`CN=${details.commonName}`, ...details.organizations.map((name) => `O=${name}`)].join(', ')"
                  />
                  <p v-if="details.alternativeNames.length" class="third">
                    Valid for <BreakableText :text="details.alternativeNames.join(', ')" />
                  </p>
                </td>
                <td class="fact"><BreakableText :text="details.issuer" /></td>
                <td class="fact">
                  {{ day(details.notAfter) }}
                  <p class="third">{{ distance(details.notAfter) }}</p>
                </td>
              </template>
              <td v-else colspan="3" class="third">It cannot be read.</td>
              <td class="action">
                <button
                  class="icon-button"
                  :aria-label="`Type a command that reads ${path}`"
                  :title="`Type into the terminal: ${commandText(command)}`"
                  @click="terminals.type(commandText(command))"
                >
                  <SquareTerminal :size="14" />
                </button>
              </td>
            </tr>
          </tbody>
        </table>
      </div>
    </Panel>
  </div>
  <EmptyState v-else title="Loading" busy />
</template>

<style scoped src="./fact-table.css"></style>
<style scoped>
.identity {
  display: grid;
  flex: none;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-2);
}
.user {
  padding: var(--space-1) var(--space-1) 0;
}
/* In a narrower view the table scrolls, since its columns could not hold a word. */
.scroller {
  overflow-x: auto;
}
table {
  min-width: 620px;
}
.issuer {
  width: 18%;
}
.expiry {
  width: 104px;
}
.action {
  width: 36px;
  padding-inline: 0;
  vertical-align: top;
}
</style>
