//! The network's SSZ containers, hashes and signatures.

use secp256k1::ecdsa::{RecoverableSignature, RecoveryId};
use secp256k1::{Message, SecretKey};
use ssz_rs::prelude::*;
use tiny_keccak::{Hasher, Keccak};

const DOMAIN: &[u8; 32] = b"TAIKO_PRECONF_DOMAIN_PLACEHOLDER";
pub const MAX_TXLIST: usize = 2 << 20;
pub const MAX_PAGE: usize = 256;

pub type Hash = Vector<u8, 32>;
pub type Address = Vector<u8, 20>;

#[derive(Clone, Default, SimpleSerialize)]
pub struct Preconfirmation {
    pub eop: bool,
    pub block_number: U256,
    pub timestamp: U256,
    pub gas_limit: U256,
    pub coinbase: Address,
    pub anchor_block_number: U256,
    pub raw_tx_list_hash: Hash,
    pub parent_preconfirmation_hash: Hash,
    pub submission_window_end: U256,
    pub prover_auth: Address,
    pub proposal_id: U256,
}

#[derive(Clone, Default, SimpleSerialize)]
pub struct Commitment {
    pub preconf: Preconfirmation,
    pub slasher: Address,
}

#[derive(Clone, Default, SimpleSerialize)]
pub struct SignedCommitment {
    pub commitment: Commitment,
    pub signature: Vector<u8, 65>,
}

/// A list has the same form in gossip and in a response.
#[derive(Default, SimpleSerialize)]
pub struct TxList {
    pub hash: Hash,
    pub bytes: List<u8, MAX_TXLIST>,
}

#[derive(Default, SimpleSerialize)]
pub struct TxListRequest {
    pub hash: Hash,
}

#[derive(Default, SimpleSerialize)]
pub struct HeadRequest {
    pub reserved: List<u8, 0>,
}

#[derive(Default, SimpleSerialize)]
pub struct Head {
    pub block_number: U256,
    pub submission_window_end: U256,
}

#[derive(Default, SimpleSerialize)]
pub struct PageRequest {
    pub start: U256,
    pub max_count: u32,
}

#[derive(Default, SimpleSerialize)]
pub struct Page {
    pub commitments: List<SignedCommitment, MAX_PAGE>,
}

impl Preconfirmation {
    pub fn hash(&self) -> Hash {
        vector(&keccak(&encode(self)))
    }
}

impl Commitment {
    pub fn sign(self, key: &SecretKey) -> SignedCommitment {
        let (id, rs) = RecoverableSignature::sign_ecdsa_recoverable(self.digest(), key).serialize_compact();
        let signature = vector(&[&rs[..], &[id.to_u8()]].concat());
        SignedCommitment { commitment: self, signature }
    }

    fn digest(&self) -> Message {
        Message::from_digest(keccak(&[&DOMAIN[..], &encode(self)].concat()))
    }
}

impl SignedCommitment {
    pub fn signer(&self) -> Result<Address, secp256k1::Error> {
        let (rs, v) = self.signature.split_at(64);
        let signature = RecoverableSignature::from_compact(rs, RecoveryId::try_from(i32::from(v[0]))?)?;
        let key = signature.recover_ecdsa(self.commitment.digest())?;
        Ok(vector(&keccak(&key.serialize_uncompressed()[1..])[12..]))
    }
}

pub fn encode(value: &impl SimpleSerialize) -> Vec<u8> {
    serialize(value).expect("a container that fits its type")
}

pub fn vector<const N: usize>(bytes: &[u8]) -> Vector<u8, N> {
    bytes.to_vec().try_into().expect("the right length")
}

pub fn keccak(bytes: &[u8]) -> [u8; 32] {
    let mut hash = [0; 32];
    let mut hasher = Keccak::v256();
    hasher.update(bytes);
    hasher.finalize(&mut hash);
    hash
}
