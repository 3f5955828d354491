import type { LoginFailure } from '../../../../preload/contract/evidence.ts'
import type { Suspect } from '../../../../preload/contract/finding.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, condition, kubectl, type Diagnosis, type RuleResult } from '../diagnosis.ts'
import { objectsOn } from '../judges/path.ts'
import { passwordsOf, settingWith } from '../pod-settings.ts'
import { explainSymptom } from '../symptoms.ts'
import { podNamed, type PodCall } from './call.ts'
import { oldPassword } from './old-password.ts'
import { editStep, logStep, nameOf } from '../wording.ts'
import { present } from '../present.ts'

export function explainLogin(call: PodCall<LoginFailure>): RuleResult {
  const { failure, pod, snapshot, context, who } = call
  const target = podNamed(snapshot, failure.target)
  if (!target || target.metadata.deletionTimestamp) return undefined
  // A probe may ask without a password, and be content with any answer.
  const isProbed =
    target === pod && pod.spec?.containers.some((each) => each.livenessProbe?.exec ?? each.readinessProbe?.exec)
  if (isProbed && failure.reason === 'no-password' && condition(pod, 'Ready', 'True')) return undefined
  const server = nameOf(target, snapshot)
  if (failure.reason === 'not-http') {
    const wrong: Diagnosis = {
      origin: pod,
      code: 'error-answer',
      reason: 'Wrong protocol',
      cause: prose`Calls from ${who} reach ${server}, which is an HTTP server and does not understand their protocol.`,
      path: objectsOn(call, snapshot),
      evidence: [],
      next: logStep(pod, "Read the error in the pod's log"),
    }
    return explainSymptom(wrong, [pod, target], context)
  }
  const what = {
    'no-password': 'the client sends no password',
    'wrong-password': 'the password is wrong',
    'unknown-user': prose`there is no user ${code(failure.name)}`,
    'unknown-database': prose`there is no database ${code(failure.name)}`,
  }[failure.reason]
  const symptom: Diagnosis = {
    origin: pod,
    code: 'unauthenticated',
    reason: 'Login refused',
    values: present(failure.name),
    cause: prose`${server} refuses the login from ${who}, because ${what}.`,
    path: objectsOn(call, snapshot),
    evidence: [],
    next:
      failure.reason === 'no-password'
        ? kubectl('describe', pod, 'Check how the client gets its password')
        : logStep(pod, "Read the error in the pod's log"),
  }
  const blame = (suspects: Suspect[], more: Prose = ''): Diagnosis => ({
    ...symptom,
    cause: prose`${symptom.cause}${more}`,
    suspects,
    next: editStep(suspects[0], pod, snapshot, 'Give the client the login details that the server expects'),
  })
  const setting = failure.reason.startsWith('unknown-') && settingWith(pod, [failure.name ?? ''], snapshot)
  const explained = explainSymptom(symptom, [pod, target], context)
  if (!explained.checked || (failure.reason === 'no-password' && explained.suspects)) return explained
  if (setting) return blame([setting])
  const [sent, expected] = [passwordsOf(pod, snapshot), passwordsOf(target, snapshot)]
  const agree = sent.some(({ value }) => expected.some((each) => each.value === value))
  if (failure.reason !== 'wrong-password') return explained
  const old = oldPassword(pod, target, agree, snapshot)
  if (old) return { ...symptom, ...old, cause: prose`${symptom.cause} ${old.cause}` }
  if (!sent[0] || !expected[0]) return explained
  if (agree) {
    const same =
      'both pods now have the same password in their settings. But a pod reads its password only when it starts, and a database may keep its first password'
    return { ...explained, checked: [same, ...explained.checked] }
  }
  const all = [...sent, ...expected]
  const padded = all.find(({ value }) => value.endsWith('\n') && all.some((each) => each.value === value.trimEnd()))
  if (padded) {
    const suspect = padded.stored ?? padded.variable
    return {
      ...blame(
        [suspect],
        prose` One pod's password ends with a line break. ${code('echo')} adds one unless you use ${code('echo -n')}.`,
      ),
      next: editStep(suspect, pod, snapshot, 'Store the password without the line break'),
    }
  }
  const isOneSecret = sent[0].secret === expected[0].secret
  const ends = [sent[0], expected[0]].map(({ variable, stored }) => (isOneSecret ? variable : (stored ?? variable)))
  // Of several passwords, nothing shows which one the client sends.
  return { ...blame(ends, ' The two pods are given different passwords.'), checked: sent[1] && explained.checked }
}
