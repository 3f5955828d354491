import { base64Bytes } from '../../api/machinery/x509/pem.ts'
import { decodeText } from '../../kernel/text-file.ts'
import type { ImageStatus } from '../../node/cri.ts'
import { decimalSize, shortId, table } from './format.ts'
import { Fatal, must, rpcText, structured, verboseBlock, type Crictl } from './command.ts'

export async function images(crictl: Crictl): Promise<number> {
  const { client, words, print } = crictl
  const { flags, operands } = words
  const all = [...(await must('listing images', client.listImages()))].sort((a, b) =>
    (a.repoTags[0] ?? a.id).localeCompare(b.repoTags[0] ?? b.id, 'en'),
  )
  const shown =
    operands[0] === undefined
      ? all
      : all.filter((each) =>
          each.repoTags.some(
            (tag) =>
              tag === operands[0] ||
              tag.startsWith(`${operands[0]}:`) ||
              tag.endsWith(`/${operands[0]}`) ||
              tag.includes(`/${operands[0]}:`),
          ),
        )
  if (flags.has('quiet')) await print(shown.map((each) => `${each.id}\n`).join(''))
  else if (flags.has('verbose'))
    for (const { id, repoTags, repoDigests, sizeBytes } of shown)
      await print(
        verboseBlock({ ID: id, RepoTags: repoTags.join(', '), RepoDigests: repoDigests.join(', '), Size: sizeBytes }),
      )
  else if (!(await structured(crictl, () => ({ images: shown.map(listedImage) })))) {
    const rows = shown.flatMap((each) =>
      (each.repoTags.length > 0 ? each.repoTags : [`${each.repoDigests[0]?.split('@')[0] ?? '<none>'}:<none>`]).map(
        (tag) => {
          const colon = tag.lastIndexOf(':')
          const digest =
            each.repoDigests.find((one) => one.startsWith(`${tag.slice(0, colon)}@`))?.split('@')[1] ?? '<none>'
          return [
            tag.slice(0, colon),
            tag.slice(colon + 1),
            ...(flags.has('digests') ? [shortId(digest)] : []),
            flags.has('no-trunc') ? each.id : shortId(each.id),
            decimalSize(each.sizeBytes),
          ]
        },
      ),
    )
    await print(table([['IMAGE', 'TAG', ...(flags.has('digests') ? ['DIGEST'] : []), 'IMAGE ID', 'SIZE'], ...rows]))
  }
  return 0
}

function listedImage(image: ImageStatus): object {
  return {
    id: image.id,
    pinned: image.repoTags.some((tag) => tag.includes('/pause:')),
    repoDigests: image.repoDigests,
    repoTags: image.repoTags,
    size: String(image.sizeBytes),
    spec: null,
    uid: null,
    username: '',
  }
}

export async function inspecti(crictl: Crictl): Promise<number> {
  for (const name of crictl.words.operands) {
    const status = await must(`image status request for ${JSON.stringify(name)}`, crictl.client.imageStatus(name))
    if (!status) throw new Fatal(`no such image ${JSON.stringify(name)} present`)
    await structured(crictl, () => ({ status: listedImage(status), info: {} }), 'json')
  }
  return 0
}

export async function pull(crictl: Crictl): Promise<number> {
  const image = crictl.words.operands[0]!
  const { flags } = crictl.words
  const auth = base64Bytes(flags.get('auth') ?? '')
  if (!auth) throw new Fatal('--auth must be USERNAME:PASSWORD in base64')
  const [username, password] = (flags.get('creds') ?? decodeText(auth)).split(/:(.*)/)
  try {
    const reference = await crictl.client.pullImage(
      image,
      username ? { username, password: password ?? '' } : undefined,
    )
    await crictl.print(`Image is up to date for ${reference}\n`)
    return 0
  } catch (error) {
    throw new Fatal(`pulling image: ${rpcText(error)}`)
  }
}

export async function rmi(crictl: Crictl): Promise<number> {
  const { client, words, print } = crictl
  const all = await must('listing images', client.listImages())
  const used = new Set((await must('listing containers', client.listContainers())).map((each) => each.config.imageId))
  const names = words.flags.has('all')
    ? all.map((each) => each.id)
    : words.flags.has('prune')
      ? all
          .filter((each) => !used.has(each.id) && !each.repoTags.some((tag) => tag.includes('/pause:')))
          .map((each) => each.id)
      : words.operands
  if (names.length === 0 && !words.flags.has('prune')) throw new Fatal('Image name cannot be empty')
  let failed = false
  for (const name of names) {
    const status = await must(`image status request for ${JSON.stringify(name)}`, client.imageStatus(name))
    if (!status) {
      await crictl.context.stderr.write(`E no such image ${name}\n`)
      failed = true
      continue
    }
    await must(`error of removing image ${JSON.stringify(name)}`, client.removeImage(status.id))
    await print(status.repoTags.map((tag) => `Deleted: ${tag}\n`).join('') || `Deleted: ${status.id}\n`)
  }
  if (failed) throw new Fatal('unable to remove the image(s)')
  return 0
}

export async function imagefsinfo(crictl: Crictl): Promise<number> {
  const { client, host, context } = crictl
  const usedBytes = (await must('listing images', client.listImages())).reduce((sum, image) => sum + image.sizeBytes, 0)
  const filesystem = {
    timestamp: String(Math.round(context.clock.now() * 1e6)),
    fsId: { mountpoint: host.state.identity.rootPath },
    usedBytes: { value: String(usedBytes) },
  }
  await structured(crictl, () => ({ status: { imageFilesystems: [filesystem] } }), 'json')
  return 0
}
