//! The types that are known before an object is seen, and the signatures of all operators and functions.
//!
//! They follow the type checker of admission policies, in which `object` and all its fields have the type `dyn`.

use std::fmt;

use cel::common::ast::operators as op;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Type {
    /// Any type but an optional. Only the object decides which.
    Dyn,
    /// The type of the items of `[]`, and of the value of `optional.none()`. It fits every type.
    Open,
    /// A placeholder in a signature. It stands for the same type wherever it occurs there.
    Parameter(u8),
    /// A type without parts, with its name in CEL.
    Plain(&'static str),
    List(Box<Type>),
    Map(Box<Type>, Box<Type>),
    Optional(Box<Type>),
}

pub const BOOL: Type = Type::Plain("bool");
pub const BYTES: Type = Type::Plain("bytes");
pub const DOUBLE: Type = Type::Plain("double");
pub const DURATION: Type = Type::Plain("duration");
pub const INT: Type = Type::Plain("int");
pub const NULL: Type = Type::Plain("null");
pub const STRING: Type = Type::Plain("string");
pub const TIMESTAMP: Type = Type::Plain("timestamp");
pub const TYPE: Type = Type::Plain("type");
pub const UINT: Type = Type::Plain("uint");
const A: Type = Type::Parameter(0);
const B: Type = Type::Parameter(1);

pub fn list(item: Type) -> Type {
    Type::List(Box::new(item))
}

pub fn map(key: Type, value: Type) -> Type {
    Type::Map(Box::new(key), Box::new(value))
}

pub fn optional(value: Type) -> Type {
    Type::Optional(Box::new(value))
}

impl Type {
    pub fn is_optional(&self) -> bool {
        matches!(self, Self::Optional(_))
    }

    /// Returns the type that has the values of both, if they can be compared.
    pub fn join(&self, other: &Self) -> Option<Self> {
        match (self, other) {
            (Self::Open, known) | (known, Self::Open) => Some(known.clone()),
            (Self::Dyn, known) | (known, Self::Dyn) => (!known.is_optional()).then_some(Self::Dyn),
            (Self::List(a), Self::List(b)) => a.join(b).map(list),
            (Self::Map(a, x), Self::Map(b, y)) => Some(map(a.join(b)?, x.join(y)?)),
            (Self::Optional(a), Self::Optional(b)) => a.join(b).map(optional),
            _ => (self == other).then(|| self.clone()),
        }
    }

    /// Whether both may be items of one literal. There `dyn` is a type like any other.
    pub fn is_same(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Open, _) | (_, Self::Open) => true,
            (Self::List(a), Self::List(b)) | (Self::Optional(a), Self::Optional(b)) => a.is_same(b),
            (Self::Map(a, x), Self::Map(b, y)) => a.is_same(b) && x.is_same(y),
            _ => self == other,
        }
    }

    /// Returns whether an argument fits this part of a signature, and notes what its placeholders stand for.
    fn takes(&self, argument: &Self, bound: &mut [Self; 2]) -> bool {
        match (self, argument) {
            (Self::Parameter(index), _) => bound
                .get_mut(usize::from(*index))
                .is_some_and(|slot| slot.join(argument).map(|joined| *slot = joined).is_some()),
            (Self::List(a), Self::List(b)) | (Self::Optional(a), Self::Optional(b)) => a.takes(b, bound),
            (Self::Map(a, x), Self::Map(b, y)) => a.takes(b, bound) && x.takes(y, bound),
            (Self::List(item), Self::Dyn) => item.takes(argument, bound),
            (Self::Map(key, value), Self::Dyn) => key.takes(argument, bound) && value.takes(argument, bound),
            _ => self.join(argument).is_some(),
        }
    }

    /// Replaces the placeholders.
    fn filled(&self, bound: &[Self; 2]) -> Self {
        match self {
            Self::Parameter(index) => bound.get(usize::from(*index)).cloned().unwrap_or(Self::Dyn),
            Self::List(item) => list(item.filled(bound)),
            Self::Optional(value) => optional(value.filled(bound)),
            _ => self.clone(),
        }
    }
}

impl fmt::Display for Type {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Dyn | Self::Open | Self::Parameter(_) => f.write_str("dyn"),
            Self::Plain(name) => f.write_str(name),
            Self::List(item) => write!(f, "list({item})"),
            Self::Map(key, value) => write!(f, "map({key}, {value})"),
            Self::Optional(value) => write!(f, "optional({value})"),
        }
    }
}

/// The types of the arguments, beginning with the target of a method, and the type of the result.
pub type Signature = (Vec<Type>, Type);

/// Returns the type of a call, or `None` if no signature takes these arguments.
pub fn result_of(signatures: &[Signature], arguments: &[Type]) -> Option<Type> {
    let results = signatures.iter().filter_map(|(parameters, result)| {
        let mut bound = [Type::Open, Type::Open];
        let fits = parameters.len() == arguments.len()
            && parameters.iter().zip(arguments).all(|(wanted, given)| wanted.takes(given, &mut bound));
        fits.then(|| result.filled(&bound))
    });
    results.reduce(|a, b| if a == b { a } else { Type::Dyn })
}

/// Returns the signatures of an operator, or of a function that is called as `name(x)`. An unknown one has none.
pub fn function(name: &str) -> Vec<Signature> {
    let closed = |types: &[Type]| -> Vec<Signature> {
        types.iter().map(|each| (vec![each.clone(), each.clone()], each.clone())).collect()
    };
    let converts = |from: &[Type], to: Type| -> Vec<Signature> {
        from.iter().map(|each| (vec![each.clone()], to.clone())).collect()
    };
    match name {
        op::CONDITIONAL => vec![(vec![BOOL, A, A], A)],
        op::LOGICAL_AND | op::LOGICAL_OR => closed(&[BOOL]),
        op::LOGICAL_NOT | op::NOT_STRICTLY_FALSE => converts(&[BOOL], BOOL),
        op::EQUALS | op::NOT_EQUALS => vec![(vec![A, A], BOOL)],
        op::LESS | op::LESS_EQUALS | op::GREATER | op::GREATER_EQUALS => {
            let numbers = [INT, UINT, DOUBLE].map(|a| [INT, UINT, DOUBLE].map(|b| vec![a.clone(), b]));
            let others = [BOOL, STRING, BYTES, TIMESTAMP, DURATION].map(|each| vec![each.clone(), each]);
            numbers.into_iter().flatten().chain(others).map(|pair| (pair, BOOL)).collect()
        }
        op::IN => vec![(vec![A, list(A)], BOOL), (vec![A, map(A, B)], BOOL)],
        op::ADD => {
            let times = [vec![TIMESTAMP, DURATION], vec![DURATION, TIMESTAMP]].map(|pair| (pair, TIMESTAMP));
            [closed(&[INT, UINT, DOUBLE, STRING, BYTES, DURATION, list(A)]), times.into()].concat()
        }
        op::SUBSTRACT => {
            let times = vec![(vec![TIMESTAMP, DURATION], TIMESTAMP), (vec![TIMESTAMP, TIMESTAMP], DURATION)];
            [closed(&[INT, UINT, DOUBLE, DURATION]), times].concat()
        }
        op::MULTIPLY | op::DIVIDE => closed(&[INT, UINT, DOUBLE]),
        op::MODULO => closed(&[INT, UINT]),
        op::NEGATE => vec![(vec![INT], INT), (vec![DOUBLE], DOUBLE)],
        op::INDEX | op::OPT_INDEX => vec![(vec![list(A), INT], A), (vec![map(A, B), A], B)],
        "bool" => converts(&[BOOL, STRING], BOOL),
        "bytes" => converts(&[BYTES, STRING], BYTES),
        "double" => converts(&[INT, UINT, DOUBLE, STRING], DOUBLE),
        "duration" => converts(&[STRING], DURATION),
        "dyn" => converts(&[Type::Dyn], Type::Dyn),
        "int" => converts(&[INT, UINT, DOUBLE, STRING, TIMESTAMP], INT),
        "matches" => vec![(vec![STRING, STRING], BOOL)],
        "optional.none" => vec![(vec![], optional(A))],
        "optional.of" | "optional.ofNonZeroValue" => converts(&[A], optional(A)),
        "sets.contains" | "sets.equivalent" | "sets.intersects" => vec![(vec![list(A), list(A)], BOOL)],
        "size" => converts(&[STRING, BYTES, list(A), map(A, B)], INT),
        "string" => converts(&[BOOL, INT, UINT, DOUBLE, STRING, BYTES], STRING),
        "strings.quote" => converts(&[STRING], STRING),
        "timestamp" => converts(&[STRING], TIMESTAMP),
        "type" => converts(&[A], TYPE),
        "uint" => converts(&[INT, UINT, DOUBLE, STRING], UINT),
        _ => Vec::new(),
    }
}

/// Returns the signatures of a function that is called as `x.name()`. An unknown one has none.
pub fn method(name: &str) -> Vec<Signature> {
    // The last argument may be left out.
    let with_and_without = |arguments: &[Type], last: Type, result: Type| {
        vec![(arguments.to_vec(), result.clone()), ([arguments, &[last]].concat(), result)]
    };
    match name {
        "charAt" => vec![(vec![STRING, INT], STRING)],
        "contains" | "endsWith" | "matches" | "startsWith" => vec![(vec![STRING, STRING], BOOL)],
        "format" => vec![(vec![STRING, list(A)], STRING)],
        "getHours" | "getMinutes" | "getSeconds" => vec![(vec![DURATION], INT)],
        "hasValue" => vec![(vec![optional(A)], BOOL)],
        "indexOf" | "lastIndexOf" => with_and_without(&[STRING, STRING], INT, INT),
        "join" => with_and_without(&[list(STRING)], STRING, STRING),
        "lowerAscii" | "trim" | "upperAscii" => vec![(vec![STRING], STRING)],
        "or" => vec![(vec![optional(A), optional(A)], optional(A))],
        "orValue" => vec![(vec![optional(A), A], A)],
        "replace" => with_and_without(&[STRING, STRING, STRING], INT, STRING),
        "size" => function(name),
        "split" => with_and_without(&[STRING, STRING], INT, list(STRING)),
        "substring" => with_and_without(&[STRING, INT], INT, STRING),
        "sum" => [INT, UINT, DOUBLE, DURATION].map(|item| (vec![list(item.clone())], item)).into(),
        "value" => vec![(vec![optional(A)], A)],
        _ => Vec::new(),
    }
}
