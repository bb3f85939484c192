// Turns the wallet of metamask-inpage.js into one that announces itself only by EIP-6963, and that has not been
// connected yet. A test calls `selectAccount(address)` to switch accounts.
(() => {
  const wallet = window.ethereum;
  delete window.ethereum;
  const listeners = new Set();
  const provider = {
    on: (event, listener) => (event === 'accountsChanged' ? listeners.add(listener) : wallet.on(event, listener)),
    removeListener: (event, listener) => listeners.delete(listener) || wallet.removeListener(event, listener),
    async request(call) {
      if (call.method === 'eth_requestAccounts') sessionStorage.setItem('connected', 'yes');
      return call.method === 'eth_accounts' && !sessionStorage.getItem('connected') ? [] : wallet.request(call);
    },
  };
  const info = { uuid: crypto.randomUUID(), name: 'Test Wallet', icon: 'data:,', rdns: 'example.wallet' };
  const announce = () => dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail: { info, provider } }));
  addEventListener('eip6963:requestProvider', announce);
  window.selectAccount = (address) => {
    for (const listener of [...listeners]) listener([address]);
  };
})();
