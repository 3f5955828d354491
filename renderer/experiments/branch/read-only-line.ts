const readers =
  /^(ls|ll|cat|less|more|head|tail|e?grep|wc|sort|cut|jq|diff|base64|echo|pwd|cd|clear|history|man|which|ps|sleep|exit|curl|dig|nslookup|journalctl|iptables-save|systemctl (status|cat|is-\w+)|crictl (ps|pods|logs|images|inspect\w*)|etcdctl get|helm (list|ls|status|get|history|show))( |$)/
/** These change files or containers without a write to an API object. */
const kubectlWithEffects = /\s(exec|cp|config (set|use|unset|delete|rename)\S*)(\s|$)/
const wrappers = /^(sudo |watch (-n ?\S+ )?|ssh \S+ ?|k(ubectl)? .*?exec\b.* -- )+/

/** Whether a command line is known to change nothing, apart from the API writes that its traces show. */
export function isReadOnlyLine(line: string): boolean {
  const bare = line.replace(/\d?> ?(&\d|\/dev\/null)/g, '').replace(/'[^']*'|"[^"]*"/g, '_')
  if (/>|\$\(/.test(bare)) return false
  return bare.split(/[|;&\n]+/).every((part) => {
    const command = part.trim().replace(wrappers, '')
    if (/^k(ubectl)?( |$)/.test(command)) return !kubectlWithEffects.test(command)
    return command === '' || (readers.test(command) && !/^curl .*-[XdoOT]/.test(command))
  })
}
