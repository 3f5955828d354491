// Chooses one of index.html's messages if the page's modules cannot run. It is ES5, so that any browser parses it.
;(function (root) {
  function report(obstacle) {
    if (!root.hasAttribute('data-obstacle')) root.setAttribute('data-obstacle', obstacle)
  }
  function has(owner, member) {
    return window[owner] && window[owner][member]
  }
  // A browser does not say why it refused a module.
  function explain(url) {
    var request = new window.XMLHttpRequest()
    request.open('GET', url)
    request.onloadend = function () {
      var isScript = request.status === 200 && !/^\s*</.test(request.responseText)
      var hasType = /(java|ecma)script/i.test(request.getResponseHeader('content-type'))
      report(isScript && !hasType ? 'type' : 'missing')
    }
    request.send()
  }

  // In order, these arrived in Chrome 120, Firefox 128 and Safari 17.4, which the build targets.
  if (!has('URL', 'canParse') || !has('CSS', 'registerProperty') || !has('Promise', 'withResolvers')) report('old')
  if (window.location.protocol === 'file:') report('file')
  if (window.matchMedia('(prefers-color-scheme: light)').matches) root.setAttribute('data-theme', 'light')
  window.addEventListener(
    'error',
    function (event) {
      // A browser extension's script may fail too.
      if (event.target.type === 'module' && event.target.src.indexOf(window.location.origin) === 0)
        explain(event.target.src)
    },
    true
  )
})(window.document.documentElement)
