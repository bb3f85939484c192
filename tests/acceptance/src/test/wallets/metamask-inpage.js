// Gives a page the `window.ethereum` of the wallet in metamask.js. The test replaces WALLET_URL.
(() => {
  const listeners = new Set();
  let chain;
  window.ethereum = {
    isMetaMask: true,
    on: (event, listener) => event === 'chainChanged' && listeners.add(listener),
    removeListener: (_, listener) => listeners.delete(listener),
    async request({ method, params }) {
      const response = await fetch('WALLET_URL', { method: 'POST', body: JSON.stringify({ method, params }) });
      const { result, error, active } = await response.json();
      if (chain && chain !== active) [...listeners].forEach((listener) => listener(active));
      chain = active;
      if (error) throw Object.assign(new Error(error.message), error);
      return result;
    },
  };
})();
